#pragma once

#include "features/alerting/import/alertorigin.h"
#include "features/alerting/import/importedalerting.h"

namespace mdash {

/// Merges the notification settings of an import into a document, and updates the imported rules with the resulting names. Replaces only
/// unmodified objects that the same origin wrote, and the unmodified default.
class NotificationsMerge
{
public:
    /// Fills in the encrypted secrets of a draft. The second argument is the stored integration that it replaces, or null.
    using Encrypt = std::function<Result<void>(IntegrationDraft &, const StoredIntegration *)>;

    NotificationsMerge(NotificationDocument &document, ImportedAlerting &all, ImportOrigin &origin, bool isShadowed, Encrypt encrypt)
        : m_document(document), m_all(all), m_origin(origin), m_isShadowed(isShadowed), m_encrypt(std::move(encrypt))
    {}
    /// Fails if secrets cannot be encrypted.
    Result<void> run();

private:
    template<class Named>
    [[nodiscard]] bool isOwned(const Named &present) const;
    template<class Named>
    [[nodiscard]] QString nameFor(const std::vector<Named> &present, const QString &name) const;
    template<class Named>
    bool put(std::vector<Named> &present, Named wanted, const ImportLocation &place);

    Result<void> addContactPoint(const Imported<ImportedContactPoint> &point);
    Result<void> addIntegration(StoredContactPoint &point, const Imported<IntegrationDraft> &from, int number);
    void addTemplates();
    void addResolveTimeout();
    void link(NotificationPolicy &policy, const ImportLocation &place);
    void linkRule(Imported<AlertRule> &rule);
    void addTrees();
    void addNamedTree(NotificationPolicy tree, const ImportLocation &place);
    void addTree(NotificationPolicy tree, const ImportLocation &place);
    bool replaceRoot(const NotificationPolicy &tree, const ImportLocation &place);
    bool joinTree(NotificationPolicy tree, const ImportLocation &place);
    void mergeRoutes(const NotificationPolicy &tree, const ImportLocation &place);
    bool putBranch(NotificationPolicy tree, const ImportLocation &place);

    NotificationDocument &m_document;
    ImportedAlerting &m_all;
    ImportOrigin &m_origin;
    const bool m_isShadowed;
    const Encrypt m_encrypt;
    std::set<QStringList> m_put; // kinds and names of the objects added so far
};

/// Removes the tree of @p origin from @p document, and the origin's objects that are no longer used.
void removeImportedNotifications(NotificationDocument &document, ImportOrigin &origin);

/// Whether the shadow run @p origin has a policy tree, as a branch or as the root.
[[nodiscard]] bool hasShadowRoutes(const NotificationDocument &document, const ImportOrigin &origin);

} // namespace mdash
