from django.db import migrations, models


class Migration(migrations.Migration):

    dependencies = [
        ('moderation', '0010_labels'),
    ]

    operations = [
        migrations.AddField(
            model_name='logentry',
            name='facts',
            field=models.JSONField(null=True),
        ),
        migrations.AlterField(
            model_name='logentry',
            name='step',
            field=models.CharField(choices=[('dismiss', 'Dismissed the reports'), ('warn', 'Warned'), ('sensitive', 'Marked posts as sensitive'), ('limit', 'Hid the account'), ('suspend', 'Suspended the account'), ('remove', 'Removed posts'), ('remove_media', 'Removed pictures'), ('remove_preview', 'Removed link previews'), ('undo', 'Undid a decision'), ('uphold', 'Kept a decision'), ('grant', 'Granted an appeal'), ('restore', 'Restored the account'), ('note', 'Wrote a note'), ('open_messages', 'Opened direct messages'), ('hide_trend', 'Hid a trend'), ('show_trend', 'Showed a trend again'), ('set_domain', 'Saved a rule for a domain'), ('lift_domain', 'Deleted a rule for a domain'), ('rename', 'Changed the username'), ('revoke_names', 'Revoked former usernames'), ('mark_as_left', 'Marked as left'), ('readmit', 'Readmitted'), ('delete_account', 'Deleted the account'), ('send_data', 'Sent their data'), ('set_role', 'Changed the role'), ('change_access', 'Changed how they log in'), ('notify_everybody', 'Notified everybody')], max_length=16, verbose_name='Step'),
        ),
    ]
