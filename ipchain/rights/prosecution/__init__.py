"""Rules for obtaining a right: filing or import, priority, treaty routes, grant and challenges. Read `filing` first."""
