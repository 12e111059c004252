#include "features/alerting/import/importfiles.h"

#include "base/textfile.h"
#include "base/utf8.h"
#include "features/alerting/import/alertmanagerfile.h"
#include "features/alerting/import/alertmanagerreceivers.h"
#include "features/alerting/import/grafanafile.h"
#include "features/alerting/import/prometheusfile.h"

#include <QRegularExpression>

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

// Readers answer the kind of what they read.
Result<QString> readImportBytes(const ImportReading &reading, const QString &name, const std::string &bytes, bool isPacked);

Result<std::string> importedBase64(const std::string &text)
{
    const QByteArray digits = QByteArray::fromStdString(text).simplified().replace(' ', "");
    const auto bytes = QByteArray::fromBase64Encoding(digits, QByteArray::AbortOnBase64DecodingErrors);
    if (!bytes)
        return fail(ErrorCode::InvalidInput, u"expected base64, got other characters"_s);
    return bytes.decoded.toStdString();
}

/// The files in a ConfigMap or a Secret of Kubernetes.
QString readPackedFiles(const ImportReading &reading, const YamlValue &resource, bool isSecret)
{
    QString kind = u"unknown"_s;
    for (const auto &[member, isEncoded] : {std::pair("data", isSecret), std::pair("stringData", false), std::pair("binaryData", true)}) {
        for (const auto &[name, value] : resource[member].members()) {
            const std::string text = reading.text(value).toStdString();
            const auto bytes = isEncoded ? importedBase64(text) : text;
            const ImportReading inner{reading.all, reading.file, reading.place(value).field + u": "_s};
            if (const auto read = bytes ? readImportBytes(inner, name, *bytes, true) : tl::unexpected(bytes.error()); read)
                kind = *read;
            else
                reading.leaveOut(value, read.error().detail);
        }
    }
    return kind;
}

Result<QString> readImportDocument(const ImportReading &reading, const YamlValue &root, bool isPacked)
{
    const QString resource = root["kind"].text().value_or(QString());
    if (!isPacked && (resource == "ConfigMap"_L1 || resource == "Secret"_L1))
        return readPackedFiles(reading, root, resource == "Secret"_L1);
    if (root.isList() || resource.endsWith("List"_L1)) {
        Result<QString> kind = fail(ErrorCode::InvalidInput, u"expected a list of things about alerting, got none of them"_s);
        if (root.isList() && root.elements().empty()) // as an API lists nothing
            return u"grafana"_s;
        for (const YamlValue &item : reading.list(root.isList() ? root : root["items"])) {
            if (const auto read = readImportDocument(reading, item, isPacked); read)
                kind = *read;
            else
                reading.leaveOut(item, read.error().detail);
        }
        return kind;
    }
    if (readGrafanaDocument(reading, root))
        return u"grafana"_s;
    if (readPrometheusDocument(reading, resource == "PrometheusRule"_L1 || resource == "VMRule"_L1 ? root["spec"] : root))
        return u"prometheus"_s;
    if (readAlertmanagerDocument(reading, root))
        return u"alertmanager"_s;
    return fail(
        ErrorCode::InvalidInput,
        u"expected Prometheus rules (groups), an Alertmanager configuration (route), templates or an export of Grafana, got %1"_s.arg(
            resource.isEmpty() ? u"none of them"_s : u"a resource of kind "_s + resource.left(100)));
}

/// Charges what will be created from @p yaml, with its aliases written out: a mapping in a list becomes a rule or a receiver.
Result<void> chargeImported(const MemoryCharge &memory, const YamlValue &yaml)
{
    constexpr std::size_t bytesOfObject = 3'000, bytesOfValue = 100;
    for (const YamlValue &element : yaml.elements()) {
        const auto room = memory.add(element.isMapping() ? bytesOfObject : 3 * bytesOfValue);
        if (auto done = room ? chargeImported(memory, element) : room; !done)
            return done;
    }
    for (const auto &[name, value] : yaml.members()) {
        if (auto done = chargeImported(memory, value); !done)
            return done;
    }
    const bool isText = yaml.exists() && !yaml.isList() && !yaml.isMapping();
    return memory.add(bytesOfValue + (isText ? 2 * static_cast<std::size_t>(yaml.text().value_or(QString()).size()) : 0));
}

Result<QString> readImportDocuments(const ImportReading &reading, const std::vector<YamlValue> &documents, bool isPacked)
{
    for (const YamlValue &document : documents) {
        if (const auto room = chargeImported(reading.all.memory, document); !room)
            return tl::unexpected(room.error());
    }
    if (documents.size() == 1)
        return readImportDocument(reading, documents.front(), isPacked);
    Result<QString> kind = fail(ErrorCode::InvalidInput, u"expected a document about alerting, got none"_s);
    for (int number = 0; const YamlValue &document : documents) {
        const QString place = reading.prefix + u"document %1"_s.arg(++number);
        if (const auto read = readImportDocument({reading.all, reading.file, place + u": "_s}, document, isPacked); read)
            kind = read;
        else
            reading.all.leaveOut({reading.file, place}, read.error().detail);
    }
    return kind;
}

Result<QString> readImportBytes(const ImportReading &reading, const QString &name, const std::string &bytes, bool isPacked)
{
    static const QRegularExpression definition(uR"(^(\A\s*)?\{\{-?\s*define\s)"_s, QRegularExpression::MultilineOption);
    if (bytes.size() > 8u << 20)
        return fail(ErrorCode::InvalidInput, u"the file has %1 bytes: at most 8 MiB are accepted"_s.arg(bytes.size()));
    const auto decoded = decodeText(bytes, "#");
    if (!decoded)
        return tl::unexpected(decoded.error());
    const std::string text = QByteArray::fromStdString(*decoded).replace("\r\n", "\n").replace('\r', '\n').toStdString();
    const bool isYaml = name.endsWith(".yml"_L1) || name.endsWith(".yaml"_L1);
    if (!isYaml && definition.match(fromUtf8(text)).hasMatch()) {
        reading.all.templates.push_back({{reading.file, reading.prefix}, {name.section(u'/', -1), text, {}}});
        return u"template"_s;
    }
    return YamlValue::parseSent(text).and_then([&](const auto &documents) { return readImportDocuments(reading, documents, isPacked); });
}

} // namespace

ImportedAlerting readImportFiles(const std::vector<AlertImportFile> &files, Behaviour behaviour)
{
    ImportedAlerting all;
    all.behaviour = behaviour;
    for (const AlertImportFile &file : files) {
        const ImportReading reading{all, all.report.files.size(), {}};
        AlertImportFileReport &report = all.report.files.emplace_back(AlertImportFileReport{file.name, {}, {}, {}});
        const auto bytes = file.contentBase64.empty() ? file.content : importedBase64(file.contentBase64);
        const auto kind = bytes.and_then([&](const std::string &content) { return readImportBytes(reading, file.name, content, false); });
        report.kind = kind.value_or(u"unknown"_s);
        report.error = kind ? QString() : kind.error().detail;
    }
    for (const auto &[place, pattern] : all.templatePatterns) {
        if (all.templates.empty())
            all.leaveOut(place, u"expected the files %1 among those of the import"_s.arg(pattern));
    }
    addExternalLabels(all);
    useRedefinedDefaults(all);
    return all;
}

} // namespace mdash
