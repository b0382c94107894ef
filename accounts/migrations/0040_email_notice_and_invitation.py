from django.db import migrations, models


class Migration(migrations.Migration):

    dependencies = [
        ('accounts', '0039_index_of_renaming'),
    ]

    operations = [
        migrations.AddField(
            model_name='user',
            name='email_notice',
            field=models.TextField(blank=True, db_default='', default=''),
        ),
        migrations.AddField(
            model_name='user',
            name='invitation',
            field=models.TextField(blank=True, db_default='', default=''),
        ),
    ]
