from django.db import migrations, models


class Migration(migrations.Migration):

    dependencies = [
        ('federation', '0011_moves_polls_and_quotes'),
    ]

    operations = [
        migrations.AddField(
            model_name='delivery',
            name='is_split',
            field=models.BooleanField(db_default=False, default=False),
        ),
        migrations.AddField(
            model_name='delivery',
            name='num_waits',
            field=models.SmallIntegerField(db_default=0, default=0),
        ),
        # Only the choices change.
        migrations.SeparateDatabaseAndState(state_operations=[
            migrations.AlterField(
                model_name='delivery',
                name='waits_for',
                field=models.CharField(choices=[('pause', 'Pause'), ('refusal', 'Refusal'), ('rule', 'Rule'), ('confirmation', 'Confirmation'), ('spacing', 'Spacing'), ('consent', 'Consent')], db_default='', default='', max_length=12),
            ),
        ]),
        migrations.CreateModel(
            name='Hold',
            fields=[
                ('id', models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name='ID')),
                ('topic', models.TextField()),
                ('delivery_id', models.BigIntegerField()),
                ('activity', models.TextField()),
                ('until', models.DateTimeField(db_index=True)),
            ],
            options={
                'indexes': [models.Index(fields=['topic'], name='federation_hold_topic')],
            },
        ),
    ]
