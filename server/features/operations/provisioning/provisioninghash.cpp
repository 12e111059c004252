#include "features/operations/provisioning/provisioninghash.h"

#include "platform/crypto/digest.h"

namespace mdash {

void ProvisioningHash::set(const std::vector<ScannedFile> &files, const std::function<FormerFilesHash()> &former)
{
    const QString digest = hashOfFiles(files);
    const std::lock_guard lock(m_mutex);
    if (digest == m_digest && (former || m_hash == digest))
        return;
    QHash<QString, QByteArray> before = std::exchange(m_files, {});
    for (const ScannedFile &file : files) {
        m_files.insert(file.path, file.digest);
        if (before.take(file.path) != file.digest)
            m_changed.insert(file.path);
    }
    for (const QString &gone : before.keys())
        m_changed.insert(gone);
    const FormerFilesHash hash = former ? former() : FormerFilesHash{digest, {}};
    std::tie(m_digest, m_hash, m_suffix) = std::tie(digest, hash.hash, hash.suffix);
    m_isKept = false;
    m_told.clear();
    m_changedAt = std::chrono::steady_clock::now();
    if (m_first.isEmpty())
        m_first = digest;
    if (former) // the node that applies these files may record nothing
        caughtUp = CaughtUp::No;
}

/// Hashes the fingerprint instead of the files, because they may contain secrets.
QString ProvisioningHash::toKeep(const std::function<QString(const QString &)> &print)
{
    const std::lock_guard lock(m_mutex);
    if (!std::exchange(m_isKept, true))
        m_kept.append(QString::fromLatin1(sha256Hex(print(m_hash).toUtf8() + m_suffix)));
    return m_kept.back();
}

std::optional<QSet<QString>> ProvisioningHash::changedSince(const QString &kept) const
{
    const std::lock_guard lock(m_mutex);
    return m_kept.contains(kept) ? std::optional(m_changed) : std::nullopt;
}

void ProvisioningHash::settle(const QString &kept)
{
    const std::lock_guard lock(m_mutex);
    if (!m_isKept || m_kept.back() != kept)
        return;
    m_kept = {kept};
    m_changed.clear();
}

} // namespace mdash
