import django.utils.timezone
from django.db import migrations, models


class Migration(migrations.Migration):

    dependencies = [
        ('accounts', '0030_index_of_handle_prefixes'),
    ]

    operations = [
        migrations.CreateModel(
            name='Passkey',
            fields=[
                ('id', models.BigIntegerField(primary_key=True, serialize=False)),
                ('user_id', models.BigIntegerField(db_index=True)),
                ('name', models.CharField(max_length=50)),
                ('host', models.CharField(max_length=253)),
                ('credential_id', models.TextField(unique=True)),
                ('public_key', models.TextField()),
                ('sign_count', models.BigIntegerField()),
                ('used_at', models.DateTimeField(null=True)),
            ],
        ),
        migrations.CreateModel(
            name='PendingLogin',
            fields=[
                ('digest', models.CharField(max_length=64, primary_key=True, serialize=False)),
                ('step', models.CharField(max_length=20)),
                ('user_id', models.BigIntegerField(null=True)),
                ('epoch', models.IntegerField(null=True)),
                ('expires_at', models.DateTimeField(db_index=True)),
            ],
        ),
        migrations.CreateModel(
            name='RecoveryCode',
            fields=[
                ('digest', models.CharField(max_length=64, primary_key=True, serialize=False)),
                ('user_id', models.BigIntegerField(db_index=True)),
            ],
        ),
        migrations.AddField(
            model_name='user',
            name='num_wrong_codes',
            field=models.IntegerField(db_default=0, default=0),
        ),
        migrations.AddField(
            model_name='user',
            name='two_factor',
            field=models.BooleanField(db_default=False, default=False),
        ),
        migrations.CreateModel(
            name='Login',
            fields=[
                ('id', models.BigIntegerField(primary_key=True, serialize=False)),
                ('user_id', models.BigIntegerField()),
                ('family', models.CharField(max_length=64, unique=True)),
                ('epoch', models.IntegerField()),
                ('device', models.TextField(blank=True)),
                ('method', models.CharField(max_length=20)),
                ('started_at', models.DateTimeField(default=django.utils.timezone.now)),
                ('used_at', models.DateTimeField(db_index=True, default=django.utils.timezone.now)),
                ('confirmed_at', models.DateTimeField(null=True)),
                ('factor_at', models.DateTimeField(null=True)),
            ],
            options={
                'indexes': [models.Index(fields=['user_id', 'epoch', '-id'], name='accounts_login_user'), models.Index(condition=models.Q(('factor_at__isnull', False)), fields=['user_id', 'epoch'], name='accounts_login_with_factor')],
            },
        ),
    ]
