import django.utils.timezone
from django.db import migrations, models


class Migration(migrations.Migration):

    dependencies = [
        ('accounts', '0031_second_factor'),
    ]

    operations = [
        migrations.CreateModel(
            name='Identity',
            fields=[
                ('user_id', models.BigIntegerField(primary_key=True, serialize=False)),
                ('issuer', models.TextField()),
                ('subject', models.TextField()),
                ('logged_in_at', models.DateTimeField(default=django.utils.timezone.now)),
                ('is_expired', models.BooleanField(default=False)),
                ('gave_staff', models.BooleanField(default=False)),
                ('gave_group', models.BooleanField(default=False)),
            ],
            options={
                'indexes': [models.Index(condition=models.Q(('is_expired', False)), fields=['logged_in_at'], name='accounts_identity_unexpired')],
                'constraints': [models.UniqueConstraint(fields=('issuer', 'subject'), name='accounts_identity_unique')],
            },
        ),
        migrations.AddField(
            model_name='application',
            name='is_email_verified',
            field=models.BooleanField(db_default=False, default=False),
        ),
        migrations.AddField(
            model_name='application',
            name='issuer',
            field=models.TextField(blank=True, db_default='', default=''),
        ),
        migrations.AddField(
            model_name='application',
            name='subject',
            field=models.TextField(blank=True, db_default='', default=''),
        ),
        migrations.AddField(
            model_name='pendinglogin',
            name='details',
            field=models.JSONField(null=True),
        ),
    ]
