from django.db import migrations, models


class Migration(migrations.Migration):

    dependencies = [
        ('accounts', '0036_default_policies'),
    ]

    operations = [
        migrations.CreateModel(
            name='LastUnreadMail',
            fields=[
                ('user_id', models.BigIntegerField(primary_key=True, serialize=False)),
                ('notification_id', models.BigIntegerField()),
                ('queued_at', models.DateTimeField()),
            ],
        ),
    ]
