from django.db import migrations, models


class Migration(migrations.Migration):

    dependencies = [
        ('notifications', '0015_index_of_tweets'),
    ]

    operations = [
        migrations.CreateModel(
            name='MailSetting',
            fields=[
                ('user_id', models.BigIntegerField(primary_key=True, serialize=False)),
                ('mentions', models.BooleanField(default=False)),
                ('messages', models.BooleanField(default=False)),
                ('due_at', models.DateTimeField(db_index=True, null=True)),
                ('done_up_to', models.BigIntegerField(default=0)),
                ('mailed_at', models.DateTimeField(null=True)),
                ('mailed_id', models.BigIntegerField(default=0)),
                ('read_up_to', models.BigIntegerField(default=0)),
            ],
        ),
    ]
