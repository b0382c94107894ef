from django.db import migrations, models


class Migration(migrations.Migration):

    dependencies = [
        ('accounts', '0033_index_of_applicants'),
    ]

    operations = [
        migrations.AddField(
            model_name='follow',
            name='notifies',
            field=models.BooleanField(db_default=False, default=False),
        ),
        migrations.AddField(
            model_name='follow',
            name='shows_reposts',
            field=models.BooleanField(db_default=True, default=True),
        ),
        migrations.AddField(
            model_name='followrequest',
            name='notifies',
            field=models.BooleanField(db_default=False, default=False),
        ),
        migrations.AddField(
            model_name='followrequest',
            name='shows_reposts',
            field=models.BooleanField(db_default=True, default=True),
        ),
    ]
