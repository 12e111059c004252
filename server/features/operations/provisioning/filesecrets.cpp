#include "features/operations/provisioning/filesecrets.h"

#include "base/try.h"
#include "base/urlcredentials.h"
#include "features/datasources/datasources/sourceorigins.h"

namespace mdash {

Result<QMap<QString, Secret>> FileSecrets::storedIn(OrgId orgId, DataSourceId id)
{
    const auto settings = TRY(m_sources.find(orgId, {id, {}}));
    QMap<QString, Secret> secrets;
    if (!settings)
        return secrets;
    for (const auto &[name, secret] : settings->secureJsonData)
        secrets.insert(QString::fromStdString(name), secret);
    return secrets;
}

Result<QMap<QString, Secret>> FileSecrets::changes(OrgId orgId, const DataSource &stored, const DataSourceDraft &file)
{
    const QMap<QString, Secret> present = TRY(storedIn(orgId, stored.id));
    const QStringList fromFile = TRY(m_store.secretsFromFile(stored.id));
    const bool isMoved = hasNewOrigin(file.source, stored);
    QMap<QString, Secret> changes;
    for (const QString &name : present.keys() + file.secrets.keys()) {
        const bool isRedacted = file.secrets.value(name).reveal().toStdString() == redacted;
        const bool isTyped = !file.secrets.contains(name) && !fromFile.contains(name) && !stored.isReadOnly;
        if ((isRedacted || isTyped) && !isMoved)
            continue;
        const Secret wanted = isRedacted ? Secret() : file.secrets.value(name);
        if (wanted.reveal() != present.value(name).reveal())
            changes.insert(name, wanted);
    }
    return changes;
}

Result<void> FileSecrets::mark(OrgId orgId, DataSourceId id, const DataSourceDraft &file)
{
    if (file.secrets.isEmpty())
        return {};
    const QMap<QString, Secret> present = TRY(storedIn(orgId, id));
    const QStringList fromFile = TRY(m_store.secretsFromFile(id));
    for (const QString &name : present.keys()) {
        if (!fromFile.contains(name) && file.secrets.value(name).reveal() == present.value(name).reveal())
            TRY(m_store.setSecretFromFile(id, name, true));
    }
    return {};
}

} // namespace mdash
