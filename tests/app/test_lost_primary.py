"""The steps of tst_lostprimary.cpp."""
from conftest import begin_step, finish
from failovers import address
from lostprimary import LostPrimary


def test_a_console_that_is_opened_without_a_primary_says_what_happened_and_what_to_do(tmp_path):
    with LostPrimary("postgres", tmp_path, nodes=3) as site:
        token = site.start().session_token()
        site.lose_primary()
        finish(begin_step("lostprimary", "", site.nodes[0], tmp_path, MDASH_TOKEN=token, MDASH_PRIMARY=address(site.primary),
                          MDASH_BEHIND=address(site.behind), MDASH_AHEAD=address(site.ahead)))
