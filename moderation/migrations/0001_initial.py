from moderation import append_only
import django.db.models.deletion
from django.db import migrations, models


class Migration(migrations.Migration):

    initial = True

    dependencies = [
    ]

    operations = [
        migrations.CreateModel(
            name='Case',
            fields=[
                ('id', models.BigIntegerField(primary_key=True, serialize=False)),
                ('username', models.CharField(db_index=True, max_length=30)),
                ('is_deleted', models.BooleanField(default=False)),
                ('waiting_since', models.DateTimeField(db_index=True, null=True)),
                ('num_reports', models.IntegerField(default=0, verbose_name='reports')),
                ('num_answers', models.IntegerField(default=0, verbose_name='answers')),
                ('reasons', models.TextField(default='')),
            ],
            options={
                'verbose_name': 'reported account',
            },
        ),
        migrations.CreateModel(
            name='LogEntry',
            fields=[
                ('id', models.BigIntegerField(primary_key=True, serialize=False)),
                ('moderator', models.CharField(db_index=True, max_length=30)),
                ('user_id', models.BigIntegerField(db_index=True)),
                ('step', models.CharField(max_length=16)),
                ('detail', models.TextField(default='')),
            ],
            options={
                'verbose_name_plural': 'log',
            },
        ),
        migrations.CreateModel(
            name='Action',
            fields=[
                ('id', models.BigIntegerField(primary_key=True, serialize=False)),
                ('moderator', models.CharField(max_length=30)),
                ('kind', models.CharField(choices=[('dismiss', 'Dismiss'), ('warn', 'Warn'), ('sensitive', 'Mark tweets as sensitive'), ('limit', 'Hide from search, trends and public lists'), ('suspend', 'Suspend'), ('remove', 'Remove tweets'), ('remove_media', 'Remove pictures'), ('remove_preview', 'Remove link previews')], max_length=16)),
                ('reason', models.CharField(choices=[('spam', 'Spam or fraud'), ('abuse', 'Harassment or hate'), ('violence', 'Threats or violence'), ('sensitive', 'Unmarked sexual or graphic content'), ('impersonation', 'Pretending to be somebody else'), ('illegal', 'Illegal content'), ('other', 'Another breach of the rules')], default='other', max_length=16)),
                ('explanation', models.TextField(default='')),
                ('tweet_ids', models.JSONField(default=list)),
                ('undone_at', models.DateTimeField(null=True)),
                ('due_at', models.DateTimeField(db_index=True, null=True)),
                ('answer', models.TextField(default='')),
                ('answered_at', models.DateTimeField(null=True)),
                ('upheld_at', models.DateTimeField(null=True)),
                ('case', models.ForeignKey(on_delete=django.db.models.deletion.CASCADE, related_name='actions', to='moderation.case')),
            ],
            options={
                'abstract': False,
            },
        ),
        migrations.CreateModel(
            name='Note',
            fields=[
                ('id', models.BigIntegerField(primary_key=True, serialize=False)),
                ('moderator', models.CharField(max_length=30)),
                ('text', models.TextField()),
                ('case', models.ForeignKey(on_delete=django.db.models.deletion.CASCADE, related_name='notes', to='moderation.case')),
            ],
            options={
                'abstract': False,
            },
        ),
        migrations.CreateModel(
            name='Report',
            fields=[
                ('id', models.BigIntegerField(primary_key=True, serialize=False)),
                ('reporter_id', models.BigIntegerField(null=True)),
                ('reason', models.CharField(choices=[('spam', 'Spam or fraud'), ('abuse', 'Harassment or hate'), ('violence', 'Threats or violence'), ('sensitive', 'Unmarked sexual or graphic content'), ('impersonation', 'Pretending to be somebody else'), ('illegal', 'Illegal content'), ('other', 'Another breach of the rules')], max_length=16)),
                ('text', models.TextField(default='')),
                ('closed_at', models.DateTimeField(db_index=True, null=True)),
                ('idempotency_key', models.TextField(default='')),
                ('request_hash', models.TextField(default='')),
                ('case', models.ForeignKey(on_delete=django.db.models.deletion.CASCADE, related_name='reports', to='moderation.case')),
                ('closed_by', models.ForeignKey(null=True, on_delete=django.db.models.deletion.SET_NULL, related_name='reports', to='moderation.action')),
            ],
        ),
        migrations.CreateModel(
            name='ReportedMedia',
            fields=[
                ('id', models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name='ID')),
                ('media_id', models.BigIntegerField(db_index=True)),
                ('report', models.ForeignKey(on_delete=django.db.models.deletion.CASCADE, related_name='+', to='moderation.report')),
            ],
        ),
        migrations.CreateModel(
            name='Snapshot',
            fields=[
                ('id', models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name='ID')),
                ('tweet_id', models.BigIntegerField(null=True)),
                ('text', models.TextField()),
                ('pictures', models.JSONField(default=list)),
                ('report', models.ForeignKey(on_delete=django.db.models.deletion.CASCADE, related_name='snapshots', to='moderation.report')),
            ],
        ),
        migrations.AddIndex(
            model_name='report',
            index=models.Index(fields=['reporter_id', 'id'], name='moderation_of_reporter'),
        ),
        migrations.AddConstraint(
            model_name='report',
            constraint=models.UniqueConstraint(condition=models.Q(('idempotency_key', ''), _negated=True), fields=('reporter_id', 'idempotency_key'), name='moderation_key_once'),
        ),
        migrations.RunPython(lambda _, editor: append_only.protect(editor.connection), lambda _, editor: append_only.unprotect(editor.connection)),
    ]
