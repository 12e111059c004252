#include "features/operations/provisioning/filefacts.h"

#include "base/textfile.h"
#include "platform/crypto/digest.h"
#include "platform/yaml/references.h"

#include <QFile>
#include <QRegularExpression>

#include <mutex>
#include <sys/stat.h>

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

/// What @p compute gave for a file, for as long as the file stays the same.
template<class Value>
class FileFacts
{
public:
    Value of(const QString &path, Value (*compute)(const QString &))
    {
        constexpr qsizetype maxFiles = 200'000;
        constexpr std::time_t coarsestTick = 2; // s; a second write within one tick of the file system's clock leaves the times as they are
        struct stat file{};
        if (stat(QFile::encodeName(path).constData(), &file) != 0)
            return compute(path);
        const Stamp stamp{file.st_dev, file.st_ino, file.st_size, file.st_mtime, file.st_ctime};
        const std::lock_guard lock(m_mutex);
        if (const auto known = m_known.constFind(path); known != m_known.cend() && known->first == stamp)
            return known->second;
        if (m_known.size() >= maxFiles)
            m_known.clear();
        const bool isSettled = std::time(nullptr) - file.st_ctime > coarsestTick;
        Value value = compute(path);
        if (isSettled && QFile(path).open(QIODevice::ReadOnly))
            m_known.insert(path, {stamp, value});
        return value;
    }

private:
    using Stamp = std::tuple<dev_t, ino_t, off_t, std::time_t, std::time_t>;

    std::mutex m_mutex;
    QHash<QString, std::pair<Stamp, Value>> m_known; // guarded by m_mutex
};

} // namespace

QByteArray bytesOfFile(const QString &path)
{
    QFile file(path);
    return file.open(QIODevice::ReadOnly) ? file.readAll() : QByteArray();
}

QString textOfYamlFile(const QString &path)
{
    const std::string bytes = bytesOfFile(path).toStdString();
    return QString::fromStdString(decodeCommentedText(bytes).value_or(bytes));
}

QByteArray digestOfFile(const QString &path)
{
    static FileFacts<QByteArray> digests;
    return digests.of(path, [](const QString &file) { return sha256(bytesOfFile(file)); });
}

QStringList referencesInFile(const QString &path)
{
    static FileFacts<QStringList> references;
    return references.of(path, [](const QString &file) { return referencesIn(textOfYamlFile(file)); });
}

QByteArray digestOfYamlFile(const QString &path, const QMap<QString, QString> &environment)
{
    QStringList values;
    for (const QString &reference : referencesInFile(path))
        values.append(withReferences(reference, environment).value_or(reference));
    return sha256(digestOfFile(path) + values.join(QChar::Null).toUtf8());
}

std::optional<bool> isYamlDashboard(const QString &path)
{
    static FileFacts<std::optional<bool>> verdicts;
    return verdicts.of(path, [](const QString &file) -> std::optional<bool> {
        static const QRegularExpression dashboard(
            uR"(^[^#\n]*apiVersion\W+dashboard\.grafana\.app/|^(panels|rows|elements|schemaVersion|dashboard):)"_s,
            QRegularExpression::MultilineOption);
        const auto text = readCommentedFile(file, 16);
        return text ? std::optional(QString::fromStdString(*text).contains(dashboard)) : std::nullopt;
    });
}

} // namespace mdash
