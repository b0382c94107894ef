from django.db import migrations, models

from common.indexes import AddOrReplaceIndex


class Migration(migrations.Migration):

    dependencies = [
        ('media', '0002_moderation'),
    ]

    operations = [
        AddOrReplaceIndex(
            model_name='media',
            index=models.Index(condition=models.Q(('visibility__in', ('followers', 'mentioned'))), fields=['user_id', '-id'], name='media_restricted'),
        ),
        AddOrReplaceIndex(
            model_name='media',
            index=models.Index(condition=models.Q(('purpose', 'tweet'), _negated=True), fields=['user_id'], name='media_of_profile'),
        ),
        AddOrReplaceIndex(
            model_name='media',
            index=models.Index(fields=['user_id', 'holder_id', 'id'], name='media_by_use'),
        ),
    ]
