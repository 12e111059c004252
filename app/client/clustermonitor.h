#pragma once

#include "client/clusterclient.h"
#include "client/profile.h"

#include <memory>

namespace mdash::console {

enum class Trouble { None, NoNode, NoDatabase, NotReady, Untrusted, LateMessage };

/// What one look at a cluster found.
struct Sighting
{
    QString id, name; // of the profile
    Trouble trouble = Trouble::None;
    QString detail; // a sentence; may be empty
    bool seesMessages = false;
    std::optional<int> roundTripMs = {};
};

/// Looks at all watched clusters at once, from outside: each 10 s, each 5 s while one is in trouble. It signs in nowhere; messages are
/// looked at where a window has.
class Lookout final : public QObject
{
    Q_OBJECT

public:
    /// The client of the profile with that id, or null.
    using ClientOf = std::function<ClusterClient *(const QString &)>;
    Lookout(QString certificatesFile, ClientOf clientOf, QObject *parent = nullptr);
    ~Lookout() override;

    /// Where it gets the passphrase of a profile's key.
    void usePassphrases(std::function<Secret(const Profile &)> passphraseOf) { m_passphraseOf = std::move(passphraseOf); }
    /// Where it gets the learned addresses of a profile's other nodes.
    void useKnownNodes(std::function<QStringList(const Profile &)> knownNodesOf) { m_knownNodesOf = std::move(knownNodesOf); }
    /// Those of @p profiles that are to be watched, from now on.
    void watch(const std::vector<Profile> &profiles);
    void look();
    [[nodiscard]] bool isWatching() const { return !m_posts.empty(); }

Q_SIGNALS:
    void looked(const std::vector<mdash::console::Sighting> &sightings);

private:
    struct Post;

    void lookAt(Post &post);
    void askForDeliveryStatus(Post &post);
    void askForLateMessage(Post &post, QStringList states);
    void report(const Post &post, Trouble trouble, const QString &detail, std::optional<int> roundTripMs = {});

    QString m_certificatesFile;
    ClientOf m_clientOf;
    std::function<Secret(const Profile &)> m_passphraseOf;
    std::function<QStringList(const Profile &)> m_knownNodesOf;
    std::vector<std::unique_ptr<Post>> m_posts;
    std::vector<Sighting> m_sightings;
    std::unique_ptr<QObject> m_round; // owns the searches of one look
    QTimer m_next;
};

} // namespace mdash::console
