from django.db import migrations, models


class Migration(migrations.Migration):

    dependencies = [
        ('accounts', '0059_invitation_id'),
    ]

    operations = [
        migrations.AddField(
            model_name='formeremail',
            name='is_for_factor',
            field=models.BooleanField(db_default=False, default=False),
        ),
        migrations.AddField(
            model_name='formerusername',
            name='replaced_at',
            field=models.DateTimeField(null=True),
        ),
    ]
