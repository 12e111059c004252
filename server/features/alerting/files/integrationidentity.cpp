#include "features/alerting/files/integrationidentity.h"

#include "features/alerting/files/alertingyaml.h"
#include "features/alerting/routing/provenance.h"

namespace mdash {
namespace {

enum class Likeness { Settings, Address, Position, Type };

struct IntegrationMatcher
{
    const FileNotifications &wanted;
    NotificationDocument &document;
    NotificationConfigStore &store;
    OrgId orgId;
    QSet<QString> taken{};

    [[nodiscard]] bool hasSameSettings(IntegrationDraft draft, const StoredIntegration &stored) const
    {
        if (!keepSameSecrets(store, orgId, draft, &stored) || !draft.secrets.empty())
            return false;
        const auto next = completed(draft, &stored, {.isAdministrator = true});
        return next && next->settings == stored.settings && next->secrets == stored.secrets;
    }

    [[nodiscard]] static bool hasSameAddress(const StoredIntegration &one, const StoredIntegration &other)
    {
        return std::ranges::any_of(std::array{"url", "addresses"}, [&](const char *name) {
            return !rawMember(one.settings, name).empty() && rawMember(one.settings, name) == rawMember(other.settings, name);
        });
    }

    [[nodiscard]] bool isAlike(const FileIntegration &entry, const StoredIntegration &stored, Likeness likeness) const
    {
        if (likeness == Likeness::Position)
            return stored.uid == entry.draft.integration.uid;
        if (stored.provenance != provenanceOf(ChangedBy::File) || stored.type != entry.draft.integration.type)
            return false;
        if (likeness == Likeness::Address)
            return hasSameAddress(entry.draft.integration, stored);
        return likeness == Likeness::Type ? !wanted.faultyContactPoints.contains(entry.point) : hasSameSettings(entry.draft, stored);
    }

    /// A new contact point may be one that has left the files, under another name.
    bool match(FileIntegration &entry, Likeness likeness)
    {
        const StoredContactPoint *own = document.contactPoint(entry.point);
        const bool mayBeRenamed = likeness <= Likeness::Address && (!own || own->integrations.empty());
        for (const StoredContactPoint &point : document.contactPoints) {
            if (point.name != entry.point && (!mayBeRenamed || wanted.contactPoints.contains(point.name)))
                continue;
            for (const StoredIntegration &stored : point.integrations) {
                if (taken.contains(stored.uid) || !isAlike(entry, stored, likeness))
                    continue;
                entry.draft.integration.uid = *taken.insert(stored.uid);
                return true;
            }
        }
        return false;
    }

    void giveUnusedUid(FileIntegration &entry)
    {
        QString &uid = entry.draft.integration.uid;
        while (taken.contains(uid) || document.integration(uid).second)
            uid = derivedUid({uid});
        taken.insert(uid);
    }
};

} // namespace

std::vector<FileIntegration> identifyIntegrations(FileNotifications &wanted, NotificationDocument &stored, NotificationConfigStore &store,
                                                  OrgId orgId)
{
    IntegrationMatcher matcher{wanted, stored, store, orgId};
    std::vector<FileIntegration *> open;
    for (FileIntegration &entry : wanted.integrations) {
        if (entry.hasOwnUid)
            matcher.taken.insert(entry.draft.integration.uid);
        else
            open.push_back(&entry);
    }
    for (const Likeness likeness : {Likeness::Settings, Likeness::Address, Likeness::Position, Likeness::Type})
        std::erase_if(open, [&](FileIntegration *entry) { return matcher.match(*entry, likeness); });
    for (FileIntegration *entry : open)
        matcher.giveUnusedUid(*entry);

    QHash<QString, const FileIntegration *> owners; // the one whose contact point has the uid now, or else the last
    for (const FileIntegration &entry : wanted.integrations) {
        const FileIntegration *&owner = owners[entry.draft.integration.uid];
        const StoredContactPoint *holder = stored.integration(entry.draft.integration.uid).first;
        if (!owner || !holder || holder->name != owner->point || entry.point == owner->point)
            owner = &entry;
    }
    std::vector<FileIntegration> kept, repeated;
    for (const FileIntegration &entry : wanted.integrations)
        (owners[entry.draft.integration.uid] == &entry ? kept : repeated).push_back(entry);
    wanted.integrations = std::move(kept);
    return repeated;
}

} // namespace mdash
