from feed.storage import writes


def test_a_timeline_from_a_suspension_regains_the_posts(fediverse, alice, dora, follow, feed):
    fediverse.publish(dora, "snow")
    fediverse.set_rule(dora.peer)
    writes.drop_timeline(alice.id)
    assert feed() == []

    fediverse.lift_rules()

    assert feed() == ["snow"]
