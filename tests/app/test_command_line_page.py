"""The console's section of the command line reference. MD_WRITE_PAGES=1 rewrites it."""
from generatedpages import check_help


def test_the_command_line_page_shows_the_help(console):
    check_help("Console", console("--help").stdout)
