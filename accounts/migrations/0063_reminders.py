from django.db import migrations, models

import common.ids


class Migration(migrations.Migration):
    """A tweet may have several broadcasts. Those that exist keep their tweet's id as their own."""

    dependencies = [
        ('accounts', '0062_groups'),
    ]

    operations = [
        migrations.RemoveIndex(model_name='broadcast', name='accounts_broadcast_unfinished'),
        migrations.RenameField(model_name='broadcast', old_name='tweet_id', new_name='id'),
        migrations.AlterField(
            model_name='broadcast',
            name='id',
            field=models.BigIntegerField(default=common.ids.new_id, primary_key=True, serialize=False),
        ),
        migrations.AddField(
            model_name='broadcast',
            name='tweet_id',
            field=models.BigIntegerField(db_index=True, default=0),
            preserve_default=False,
        ),
        migrations.RunSQL('UPDATE accounts_broadcast SET tweet_id = id', migrations.RunSQL.noop),
        migrations.AddField(
            model_name='broadcast', name='is_reminder', field=models.BooleanField(default=False)
        ),
        migrations.AddIndex(
            model_name='broadcast',
            index=models.Index(condition=models.Q(('cursor__isnull', False)), fields=['id'], name='accounts_broadcast_unfinished'),
        ),
        migrations.AddConstraint(
            model_name='broadcast',
            constraint=models.UniqueConstraint(condition=models.Q(('is_reminder', False)), fields=('tweet_id',), name='accounts_broadcast_first_once'),
        ),
    ]
