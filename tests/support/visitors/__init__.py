"""Acts as the people and programs that visit a site."""
