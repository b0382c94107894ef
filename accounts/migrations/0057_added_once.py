from django.db import migrations, models


class Migration(migrations.Migration):

    dependencies = [
        ('accounts', '0056_breaking_one_version'),
    ]

    operations = [
        migrations.AddField(
            model_name='announcement',
            name='idempotency_key',
            field=models.TextField(blank=True, default=''),
        ),
        migrations.AddField(
            model_name='announcement',
            name='request_digest',
            field=models.TextField(blank=True, default=''),
        ),
        migrations.AddField(
            model_name='invitation',
            name='idempotency_key',
            field=models.TextField(blank=True, default=''),
        ),
        migrations.AddField(
            model_name='invitation',
            name='request_digest',
            field=models.TextField(blank=True, default=''),
        ),
    ]
