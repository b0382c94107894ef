"""Decides who gets a tweet, who may reply or quote, and which polls are valid."""
