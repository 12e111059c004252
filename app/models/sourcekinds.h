#pragma once

#include "api/contentdetails.h"
#include "panels/sourcetypes/sourcetype.h"
#include "panels/upgrade/jsontree.h"

#include <QCoreApplication>

namespace mdash::console {

class ClusterClient;

/// The data source types of a cluster. They are the built-in ones until a node has described its own.
class SourceKinds
{
    Q_DECLARE_TR_FUNCTIONS(SourceKinds)

public:
    /// @p owner must not outlive this object.
    void fetch(ClusterClient &client, QObject *owner);

    [[nodiscard]] const std::vector<SourceType> &all() const { return m_types; }
    /// An unknown type has no capabilities, and the fields of an HTTP connection.
    [[nodiscard]] SourceType of(const QString &id) const;
    struct FieldGroup
    {
        QString title;
        std::vector<SourceSetting> fields; // may be empty
    };
    /// The fields of the form for @p type, with translated labels.
    [[nodiscard]] static std::vector<FieldGroup> fieldsOf(const SourceType &type);

private:
    [[nodiscard]] static std::vector<SourceSetting> httpFieldsOf(const SourceType &type);

    std::vector<SourceType> m_types = sourceTypes();
    bool m_isFetched = false;
};

/// Builds query A for @p source from the single-line @p text. @p format is `time_series` or `table`.
[[nodiscard]] JsonTree sourceQuery(const ListedSource &source, const SourceType &type, const QString &text, const char *format);

[[nodiscard]] QString dataSourcePath(const QString &uid);

} // namespace mdash::console
