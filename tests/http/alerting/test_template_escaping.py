"""A value that a notification template inserts stays one value in a URL, JSON, an address list or a chat's markup."""
import json

import pytest
from mockservices.mailbox import Mailbox
from mockservices.services import Services

pytestmark = pytest.mark.only_on("sqlite")

API = "/api/alertmanager/grafana/config/api/v1"


@pytest.fixture(scope="module")
def services():
    with Services() as one:
        yield one


@pytest.fixture(scope="module")
def mailbox():
    with Mailbox() as one:
        yield one


@pytest.fixture(scope="module")
def api(module_node, mailbox):
    one = module_node(**mailbox.settings()).api()
    one("PUT", "/api/v1/provisioning/templates/own", json={"template": '{{ define "own" }}a\n{{ . }}{{ end }}'}).raise_for_status()
    return one


def spelt_out(text):
    """In the cases below, $L is a label and $A is an annotation."""
    return text.replace("$L", ".CommonLabels.l").replace("$A", ".CommonAnnotations.a")


def send(api, integration, label, annotation=""):
    alert = {"labels": {"l": label}, "annotations": {"a": annotation}}
    receivers = [{"name": "tried", "grafana_managed_receiver_configs": [json.loads(spelt_out(json.dumps(integration)))]}]
    return api("POST", f"{API}/receivers/test", json={"alert": alert, "receivers": receivers})


@pytest.fixture
def sent(api, services):
    def call(kind, label, annotation="", **settings):
        response = send(api, services.integration(kind, "tried", **settings), label, annotation)
        assert response.status_code == 200, response.text
        return services.calls["tried"][-1]
    return call


@pytest.mark.parametrize("template, value, expected", [
    ("/hooks/{{ $L }}", "../../admin?all=1#", "/hooks/..%2F..%2Fadmin%3Fall=1%23"),
    ("/hooks/{{ $A }}", "../admin", "/hooks/..%2Fadmin"),
    ("/hooks/{{ $L }}/in", "..", "/hooks/_/in"),
    ("/hooks/{{ $L }}{{ urlquery $L }}/in", ".", "/hooks/_./in"),
    ("/hooks/{{ $L }}", "%2e%2e", "/hooks/%252e%252e"),
    ("/hooks/{{ $L }}.json", "db-1:9100", "/hooks/db-1:9100.json"),
    ("/?team={{ $L }}", "a+b&close=all", "/?team=a%2Bb%26close%3Dall"),
    ('/?q={{ urlquery $L | reReplaceAll "\\\\+" "%20" }}', "a b&c", "/?q=a%20b%26c"),
    ('{{ $path := printf "/a/%s?b=%s" $L $L }}{{ $path }}', "x/y&z", "/a/x%2Fy%26z?b=x/y%26z"),
    ('/{{ stringSlice $L "b" | join "/" | toUpper | trimSpace }}', "x/y", "/X%2FY/B"),
    ('/{{ (toDate "2006" "2024").Format "2006/01" }}', "", "/2024/01"),
    ("/{{ safeUrl $L }}", "a/b?c=d", "/a/b?c=d"),
])
def test_a_value_cannot_choose_the_request(sent, services, template, value, expected):
    assert sent("webhook", value, value, url=services.url("webhook", "tried") + template).path == expected


def test_a_value_may_be_the_url_but_cannot_end_its_host(api, sent, services):
    url = services.url("webhook", "tried")
    assert sent("webhook", url + "/a?b=1&c=2", url="{{ $L }}&d={{ .Status }}").path == "/a?b=1&c=2&d=firing"
    assert sent("webhook", "../b?", url + "/a/../b?", url="{{ $A }}").path == "/a/..%2Fb%3F"
    count = len(services.calls["tried"])
    integration = {"type": "webhook", "settings": {"url": "http://{{ $L }}@127.0.0.1:x/"}}
    assert "must produce a URL" in send(api, integration, url.removeprefix("http://") + "#").text
    assert len(services.calls["tried"]) == count


@pytest.mark.parametrize("template, label, annotation, expected", [
    ("https://{{ $L }}.example.org/", "other.example/", "", "https://other.example%2F.example.org/"),
    ("http://{{ $L }}/metrics", "[::1]:9100", "", "http://[::1]:9100/metrics"),
    ("https://example.org/#/team/{{ $L }}", "a/b&c", "", "https://example.org/#/team/a%2Fb%26c"),
    ("https://example.org/{{ $A }}", "", "db/disk.md#full", "https://example.org/db/disk.md#full"),
    ("https://example.org/d?{{ $A }}&c={{ $A }}", "", "a=1&b=2", "https://example.org/d?a=1&b=2&c=a%3D1%26b%3D2"),
    ('{{ reReplaceAll "^http://[^/]+" "https://example.org" $L }}', "http://a:9090/graph?b=1&c=2", "", "https://example.org/graph?b=1&c=2"),
])
def test_links_are_escaped(sent, template, label, annotation, expected):
    attachment = sent("slack", label, annotation, title_link=template, actions=[{"text": "a", "url": template}]).body["attachments"][0]
    assert attachment["title_link"] == attachment["actions"][0]["url"] == expected
    assert sent("pagerduty", label, annotation, links={"1.href": template}).body["links"] == [{"href": expected}]


TEXT = 'a","close":"all\\\n'


@pytest.mark.parametrize("template, value, expected", [
    ('"{{ $L }}"', TEXT, TEXT), ('"{{ $A }}"', TEXT, TEXT), ("{{ toJson $L }}", TEXT, TEXT), ('{{ printf "%q" $L }}', TEXT, TEXT),
    ('"{{ js $L }}"', TEXT, TEXT), ('"{{ template "own" $L }}"', TEXT, "a\n" + TEXT),
    ('{{ tmpl.Exec "own" $L | toJson }}', TEXT, "a\n" + TEXT),
    ('"{{ $L | reReplaceAll `"` `\\"` | reReplaceAll `\\n` `\\n` }}"', TEXT, TEXT),
    ('"{{ reReplaceAll `(["\\\\])` `\\$1` $L }}"', TEXT, TEXT),
    ('[{{ range $i, $each := list $L 2 }}{{ if $i }},{{ end }}"{{ $each }}"{{ end }}]', TEXT, [TEXT, "2"]),
    ("{{ $L }}", '{"b": [1]}', {"b": [1]}), ("[{{ $L }}]", "1,2", [1, 2]), ("{{ $L }}", '1,"close":"all"', '1,"close":"all"'),
])
def test_a_value_cannot_add_members_to_json(sent, template, value, expected):
    assert sent("webhook", value, value, payload={"template": '{"a": ' + template + " }"}).body == {"a": expected}


def test_other_texts_are_unchanged(sent):
    assert sent("webhook", TEXT + "<", message='[FIRING] "{{ $L }}" [1]').body["message"] == f'[FIRING] "{TEXT}<" [1]'


@pytest.mark.parametrize("template, label, expected", [
    ("{{ $L }}@example.org", "x@other.example;y", ["x_other.example_y@example.org"]),
    ("Team {{ $L }} <ops@example.org>", "x@other.example", ["ops@example.org"]),
    ("{{ $L }} (owner)", "ada@example.org", ["ada@example.org"]),
    ("Owner <{{ $L }}>", "ada@example.org", ["ada@example.org"]),
    ("ops@example.org, {{ $L }}", "ada@example.org; Bob <bob@example.org>", ["ops@example.org", "ada@example.org", "bob@example.org"]),
])
def test_a_part_of_an_address_cannot_add_a_recipient(api, mailbox, template, label, expected):
    mailbox.messages.clear()
    assert send(api, {"type": "email", "settings": {"addresses": template, "singleEmail": True}}, label).status_code == 200
    assert [each.receivers for each in mailbox.messages] == [expected]


def test_a_part_of_a_name_cannot_add_a_mention(sent):
    attachment = sent("slack", "a,b", mentionUsers="{{ $L }}, U{{ $L }}").body["attachments"][0]
    assert attachment["pretext"] == "<@a> <@b> <@Ua_b>"


@pytest.mark.parametrize("template, label, annotation, expected", [
    ("<!here> {{ $L }}", "<!channel> & co", "", "<!here> &lt;!channel&gt; &amp; co"),
    ('{{ printf "<@%s> %s" "U1" $L }}', "<!channel>", "", "<@U1> &lt;!channel&gt;"),
    ("<{{ $L }}>", "!channel", "", "<\u200b!channel>"),
    ("{{ $A }}", "<!channel>", "<@U1> <https://a.example/?b&c|d> <!CHANNEL>", "<@U1> <https://a.example/?b&c|d> &lt;!CHANNEL&gt;"),
    ("{{ $A }}", "a <!channel> b", "<!here> <!channel>", "<!here> &lt;!channel&gt;"),
    ("<{{ $L }}|a> {{ $L }}", "https://a.example/?b&c", "", "<https://a.example/?b&c|a> https://a.example/?b&c"),
    ("<{{ $L }}|a>", "https://a.example/|b> <!here", "", "<https://a.example/%7Cb%3E%20%3C!here|a>"),
    ("<https://a.example/?q={{ $L }}|{{ $L }}>", "b&c>", "", "<https://a.example/?q=b%26c%3E|b&amp;c&gt;>"),
    ("{{ html $L }} {{ safeHtml $L }}", "<@U1>", "", "&lt;@U1&gt; <@U1>"),
])
def test_only_authors_write_links_and_mentions_in_slack(sent, template, label, annotation, expected):
    settings = {"text": template, "pretext": template, "footer": template, "fields": [{"title": "a", "value": template}]}
    attachment = sent("slack", label, annotation, **settings).body["attachments"][0]
    assert {attachment["text"], attachment["pretext"], attachment["footer"], attachment["fields"][0]["value"]} == {expected}


def test_only_authors_write_links_and_mentions_in_markdown(sent):
    body = sent("discord", "@everyone)", "@here", message="{{ $A }} {{ $L }} [a](https://a.example/{{ $L }})").body
    assert body["content"] == "@here @\u200beveryone) [a](https://a.example/@everyone%29)"
