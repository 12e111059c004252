#include "client/lookout.h"

#include "api/deliverystatus.h"
#include "base/json.h"

#include <algorithm>

using namespace Qt::Literals::StringLiterals;
using namespace std::chrono_literals;

namespace mdash::console {
namespace {

/// Empty unless a notification has failed or has waited for five minutes.
QString undeliveredSentence(const DeliveryStatus &status)
{
    const bool isLate = std::chrono::seconds(status.oldestPendingSeconds) > 5min;
    QStringList names;
    for (const ReceiverDeliveryStatus &receiver : status.receivers) {
        if (receiver.failed > 0 || (isLate && receiver.overdue > 0))
            names.append(receiver.name);
    }
    if (names.isEmpty())
        return {};
    return Lookout::tr("Notifications to %1: %2 overdue, %3 failed.")
        .arg(names.join(u", "_s), QString::number(status.overdue), QString::number(status.failed));
}

} // namespace

struct Lookout::Post : QObject
{
    Post(Profile watched, const QString &certificatesFile) : profile(std::move(watched)), trusted(certificatesFile) {}

    Profile profile;
    TrustedCertificates trusted;
    HttpLine line{trusted};
    QString lateMessage; // a sentence, as of the last answer
    bool seesMessages = false;
};

Lookout::Lookout(QString certificatesFile, ClientOf clientOf, QObject *parent)
    : QObject(parent), m_certificatesFile(std::move(certificatesFile)), m_clientOf(std::move(clientOf))
{
    m_next.setSingleShot(true);
    connect(&m_next, &QTimer::timeout, this, &Lookout::look);
}

Lookout::~Lookout() = default;

void Lookout::watch(const std::vector<Profile> &profiles)
{
    m_round.reset();
    auto before = std::exchange(m_posts, {});
    for (const Profile &profile : profiles) {
        if (!profile.isWatched)
            continue;
        const auto same = std::ranges::find_if(before, [&](const auto &post) { return post && post->profile == profile; });
        m_posts.push_back(same == before.end() ? std::make_unique<Post>(profile, m_certificatesFile) : std::move(*same));
    }
    look();
}

void Lookout::look()
{
    m_next.stop();
    m_round = std::make_unique<QObject>();
    m_sightings.clear();
    for (const auto &post : m_posts)
        lookAt(*post);
    if (m_posts.empty())
        Q_EMIT looked({});
}

void Lookout::lookAt(Post &post)
{
    const auto tls = tlsOf(post.profile, m_passphraseOf ? m_passphraseOf(post.profile) : Secret()); // each time: files are renewed
    if (!tls)
        return report(post, Trouble::Untrusted, tls.error().detail);
    post.trusted.use(*tls);
    askForDeliveryStatus(post);
    const QList<QUrl> nodes =
        post.profile.addresses() + QUrl::fromStringList(m_knownNodesOf ? m_knownNodesOf(post.profile) : QStringList());
    const auto *search = new NodeSearch(post.line, nodes, m_round.get());
    connect(search, &NodeSearch::ended, this, [this, &post](const NodeSearch::Found &found) {
        if (found.isReady)
            report(post, post.lateMessage.isEmpty() ? Trouble::None : Trouble::LateMessage, post.lateMessage, found.roundTripMs);
        else if (!found.node.isEmpty())
            report(post, found.isDatabaseAway ? Trouble::NoDatabase : Trouble::NotReady, {}, found.roundTripMs);
        else
            report(post, found.certificate ? Trouble::Untrusted : Trouble::NoNode, found.problem);
    });
}

void Lookout::askForDeliveryStatus(Post &post)
{
    ClusterClient *client = m_clientOf(post.profile.id);
    if (!client)
        post.lateMessage.clear();
    if (!client || client->state().phase != ConnectionState::Phase::Online) {
        post.seesMessages = false;
        return;
    }
    const ApiCall call{.path = u"/api/alerting/delivery-status?brief=true"_s, .deadline = 5s};
    client->ask<DeliveryStatus>(call, &post, [this, &post](const Result<DeliveryStatus> &status) {
        if (!status && status.error().code == ErrorCode::NotFound)
            return askForLateMessage(post, {u"queued"_s, u"claimed"_s, u"sending"_s});
        post.seesMessages = status.has_value();
        if (status)
            post.lateMessage = undeliveredSentence(*status);
    });
}

/// For older nodes, which have no totals.
void Lookout::askForLateMessage(Post &post, QStringList states)
{
    ClusterClient *client = m_clientOf(post.profile.id);
    if (!client || states.isEmpty())
        return post.lateMessage.clear();
    const ApiCall call{.path = u"/api/alerting/notifications?limit=1&to=now-5m&state="_s + states.takeFirst(), .deadline = 5s};
    client->send(call, &post, [this, &post, states](const Result<ApiAnswer> &answer) {
        const auto document = JsonDocument::parse(answer ? answer->body.toStdString() : std::string());
        post.seesMessages = document.has_value();
        if (!document)
            return;
        const auto late = document->root()["notifications"].elements();
        if (late.empty())
            return askForLateMessage(post, states);
        post.lateMessage =
            tr("\"%1\" has not reached %2 for more than 5 minutes.").arg(late.front()["title"].text(), late.front()["receiver"].text());
    });
}

void Lookout::report(const Post &post, Trouble trouble, const QString &detail, std::optional<int> roundTripMs)
{
    m_sightings.push_back({post.profile.id, post.profile.name, trouble, detail, post.seesMessages, roundTripMs});
    if (m_sightings.size() < m_posts.size())
        return;
    const bool isCalm = std::ranges::all_of(m_sightings, [](const Sighting &each) { return each.trouble == Trouble::None; });
    m_next.start(isCalm ? 10s : 5s);
    Q_EMIT looked(m_sightings);
}

} // namespace mdash::console

#include "moc_lookout.cpp"
