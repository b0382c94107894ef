from django.db import migrations, models


class Migration(migrations.Migration):

    dependencies = [
        ('accounts', '0037_last_unread_mail'),
    ]

    operations = [
        migrations.AddField(
            model_name='formerusername',
            name='is_revoked',
            field=models.BooleanField(db_default=False, default=False),
        ),
        migrations.AddField(
            model_name='formerusername',
            name='user_id',
            field=models.BigIntegerField(null=True),
        ),
        migrations.AddField(
            model_name='formerusername',
            name='username',
            field=models.TextField(db_default='', default=''),
        ),
        migrations.AddField(
            model_name='user',
            name='has_never_shared',
            field=models.BooleanField(db_default=False, default=False),
        ),
        migrations.AddField(
            model_name='user',
            name='renamed_at',
            field=models.DateTimeField(blank=True, null=True),
        ),
    ]
