import accounts.models.folded_names
from django.db import migrations


class Migration(migrations.Migration):

    dependencies = [
        ('accounts', '0051_hides_from_search'),
    ]

    operations = [
        migrations.AddField(
            model_name='user',
            name='folded_from',
            field=accounts.models.folded_names.FoldedNameField(blank=True, db_default='', default='', editable=False),
        ),
        migrations.AddField(
            model_name='user',
            name='folded_name',
            field=accounts.models.folded_names.FoldedNameField(blank=True, db_default='', default='', editable=False),
        ),
    ]
