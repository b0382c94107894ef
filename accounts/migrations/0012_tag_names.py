from django.db import migrations, models


class Migration(migrations.Migration):

    dependencies = [
        ('accounts', '0011_former_usernames'),
    ]

    operations = [
        migrations.AddField(
            model_name='tagfollow',
            name='name',
            field=models.TextField(blank=True, db_default='', default=''),
        ),
    ]
