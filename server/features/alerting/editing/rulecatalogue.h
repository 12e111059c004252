#pragma once

#include "features/alerting/rules/alertrulesstore.h"

#include <map>
#include <memory>
#include <mutex>

namespace mdash {

/// What lists show of a rule and find it by.
struct CataloguedRule
{
    explicit CataloguedRule(AlertRule whole);

    AlertRule rule; // without queries, annotations and settings
    QStringList sources, receivers;
    bool isRecording = false;
    QString problem; // of a panel's alert
};

/// The rules of each organisation that somebody has listed on this node. Never older than the database: each read compares the number
/// of the last change, and loads only the rules above the one it knows. Thread-safe.
class RuleCatalogue
{
public:
    struct Edition
    {
        qint64 change = 0;
        std::vector<std::shared_ptr<const CataloguedRule>> rules; // by title of the folder, group and place
    };
    /// Not within a transaction that writes rules.
    [[nodiscard]] Result<std::shared_ptr<const Edition>> read(AlertRulesStore &store, OrgId orgId);
    void clear();

private:
    std::mutex m_mutex; // guards the rest
    std::map<OrgId, std::shared_ptr<const Edition>> m_editions;
    int m_clearings = 0;
};

} // namespace mdash
