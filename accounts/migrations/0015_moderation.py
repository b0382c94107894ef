from django.db import migrations, models


class Migration(migrations.Migration):

    dependencies = [
        ('accounts', '0014_pictures'),
    ]

    operations = [
        migrations.CreateModel(
            name='Restriction',
            fields=[
                ('id', models.BigIntegerField(primary_key=True, serialize=False)),
                ('user_id', models.BigIntegerField(db_index=True)),
                ('kind', models.CharField(max_length=7)),
                ('is_lifted', models.BooleanField(default=False)),
            ],
        ),
        migrations.AddField(
            model_name='user',
            name='limited',
            field=models.BooleanField(db_default=False, default=False),
        ),
    ]
