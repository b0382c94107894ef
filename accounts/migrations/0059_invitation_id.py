import re

from django.apps.registry import Apps
from django.db import migrations, models
from django.db.backends.base.schema import BaseDatabaseSchemaEditor


def link_invitations(apps: Apps, schema_editor: BaseDatabaseSchemaEditor) -> None:
    """Earlier rows have the invitation's note, or "invitation 7" if it had none."""
    database = schema_editor.connection.alias
    users = apps.get_model('accounts', 'User').objects.using(database).exclude(invitation='')
    used = apps.get_model('accounts', 'Invitation').objects.using(database).filter(num_uses__gt=0)
    for text in list(users.order_by().values_list('invitation', flat=True).distinct()):
        if match := re.fullmatch(r'invitation ([0-9]{1,9})', text):
            users.filter(invitation=text).update(invitation='', invitation_id=int(match[1]))
        elif invitation := used.filter(note=text).order_by('expires_at').last():
            users.filter(invitation=text).update(invitation_id=invitation.id)


class Migration(migrations.Migration):

    dependencies = [
        ('accounts', '0058_hiding_index'),
    ]

    operations = [
        migrations.AddField(
            model_name='user',
            name='invitation_id',
            field=models.BigIntegerField(blank=True, null=True),
        ),
        migrations.RunPython(link_invitations, migrations.RunPython.noop),
    ]
