#include "features/alerting/import/importfiles.h"

#include "base/textfile.h"
#include "base/try.h"
#include "base/utf8.h"
#include "features/alerting/import/alertmanagerfile.h"
#include "features/alerting/import/alertmanagerreceivers.h"
#include "features/alerting/import/grafanafile.h"
#include "features/alerting/import/prometheusfile.h"

#include <QRegularExpression>

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

// The readers return the kind of document that they read.
Result<QString> readImportBytes(const ImportReader &reader, const QString &name, const std::string &bytes, bool isPacked);

Result<std::string> importedBase64(const std::string &text)
{
    const QByteArray digits = QByteArray::fromStdString(text).simplified().replace(' ', "");
    const auto bytes = QByteArray::fromBase64Encoding(digits, QByteArray::AbortOnBase64DecodingErrors);
    if (!bytes)
        return fail(ErrorCode::InvalidInput, userText("import.invalidBase64", u"expected base64, got other characters"_s));
    return bytes.decoded.toStdString();
}

/// Reads the files in a Kubernetes ConfigMap or Secret.
QString readPackedFiles(const ImportReader &reader, const YamlValue &resource, bool isSecret)
{
    QString kind = u"unknown"_s;
    for (const auto &[member, isEncoded] : {std::pair("data", isSecret), std::pair("stringData", false), std::pair("binaryData", true)}) {
        for (const auto &[name, value] : resource[member].members()) {
            const std::string text = reader.text(value).toStdString();
            const auto bytes = isEncoded ? importedBase64(text) : text;
            const ImportReader inner{reader.all, reader.file, reader.place(value).field + u": "_s};
            if (const auto read = bytes ? readImportBytes(inner, name, *bytes, true) : tl::unexpected(bytes.error()); read)
                kind = *read;
            else
                reader.skip(value, value.withLine(read.error().detail));
        }
    }
    return kind;
}

Result<QString> readImportDocument(const ImportReader &reader, const YamlValue &root, bool isPacked)
{
    const QString resource = root["kind"].text().value_or(QString());
    if (!isPacked && (resource == "ConfigMap"_L1 || resource == "Secret"_L1))
        return readPackedFiles(reader, root, resource == "Secret"_L1);
    if (root.isList() || resource.endsWith("List"_L1)) {
        Result<QString> kind = fail(ErrorCode::InvalidInput, userText("import.emptyList", u"the list contains no alerting resources"_s));
        if (root.isList() && root.elements().empty()) // an empty list from an API
            return u"grafana"_s;
        for (const YamlValue &item : reader.list(root.isList() ? root : root["items"])) {
            if (const auto read = readImportDocument(reader, item, isPacked); read)
                kind = *read;
            else
                reader.skip(item, item.withLine(read.error().detail));
        }
        return kind;
    }
    if (readGrafanaDocument(reader, root))
        return u"grafana"_s;
    if (readPrometheusDocument(reader, resource == "PrometheusRule"_L1 || resource == "VMRule"_L1 ? root["spec"] : root))
        return u"prometheus"_s;
    if (readAlertmanagerDocument(reader, root))
        return u"alertmanager"_s;
    return fail(
        ErrorCode::InvalidInput,
        resource.isEmpty()
            ? userText(
                  "import.unknownFormat",
                  u"unknown format: expected Prometheus rules (groups), an Alertmanager configuration (route), templates or a Grafana export"_s)
            : userText(
                  "import.unsupportedKind",
                  u"expected Prometheus rules (groups), an Alertmanager configuration (route), templates or a Grafana export, got a resource of kind %1"_s,
                  resource.left(100)));
}

Result<QString> readImportDocumentWithWarnings(const ImportReader &reader, const YamlValue &root, bool isPacked)
{
    auto kind = readImportDocument(reader, root, isPacked);
    for (const auto &[field, warning] : root.takeWarnings())
        reader.all.record({reader.file, reader.prefix + field}, warning);
    return kind;
}

Result<QString> readImportDocuments(const ImportReader &reader, const std::vector<YamlValue> &documents, bool isPacked)
{
    for (const YamlValue &document : documents)
        TRY(chargeImported(reader.all.memory, document));
    if (documents.size() == 1)
        return readImportDocumentWithWarnings(reader, documents.front(), isPacked);
    Result<QString> kind = fail(ErrorCode::InvalidInput, userText("import.emptyFile", u"the file contains no alerting configuration"_s));
    for (int number = 0; const YamlValue &document : documents) {
        const QString place = reader.prefix + u"document %1"_s.arg(++number);
        if (const auto read = readImportDocumentWithWarnings({reader.all, reader.file, place + u": "_s}, document, isPacked); read)
            kind = read;
        else
            reader.all.skip({reader.file, place}, read.error().detail);
    }
    return kind;
}

Result<QString> readImportBytes(const ImportReader &reader, const QString &name, const std::string &bytes, bool isPacked)
{
    static const QRegularExpression definition(uR"(^(\A\s*)?\{\{-?\s*define\s)"_s, QRegularExpression::MultilineOption);
    if (bytes.size() > 8u << 20)
        return fail(ErrorCode::InvalidInput,
                    userText("import.fileTooLarge", u"the file has %1 bytes: at most 8 MiB are accepted"_s, bytes.size()));
    const auto decoded = TRY(decodeCommentedText(bytes));
    const std::string text = QByteArray::fromStdString(decoded).replace("\r\n", "\n").replace('\r', '\n').toStdString();
    const bool isYaml = name.endsWith(".yml"_L1) || name.endsWith(".yaml"_L1);
    if (!isYaml && definition.match(fromUtf8(text)).hasMatch()) {
        TRY(decodeText(text)); // no parser checks a template's bytes
        reader.all.templates.push_back({{reader.file, reader.prefix}, {name.section(u'/', -1), text, {}}});
        return u"template"_s;
    }
    return YamlValue::parseSent(text).and_then([&](const auto &documents) { return readImportDocuments(reader, documents, isPacked); });
}

} // namespace

Result<void> chargeImported(const MemoryCharge &memory, const YamlValue &yaml)
{
    constexpr std::size_t bytesOfObject = 3'000, bytesOfValue = 100;
    for (const YamlValue &element : yaml.elements()) {
        TRY(memory.add(element.isMapping() ? bytesOfObject : 3 * bytesOfValue));
        TRY(chargeImported(memory, element));
    }
    for (const auto &[name, value] : yaml.members())
        TRY(chargeImported(memory, value));
    const bool isText = yaml.exists() && !yaml.isList() && !yaml.isMapping();
    return memory.add(bytesOfValue + (isText ? 2 * static_cast<std::size_t>(yaml.text().value_or(QString()).size()) : 0));
}

ImportedAlerting readImportFiles(const std::vector<AlertImportFile> &files, bool readsLocalFiles)
{
    ImportedAlerting all;
    all.readsLocalFiles = readsLocalFiles;
    for (const AlertImportFile &file : files) {
        const ImportReader reader{all, all.report.files.size(), {}};
        AlertImportFileReport &report = all.report.files.emplace_back(AlertImportFileReport{file.name, {}, {}, {}});
        const auto bytes = file.contentBase64.empty() ? file.content : importedBase64(file.contentBase64);
        const auto kind = bytes.and_then([&](const std::string &content) { return readImportBytes(reader, file.name, content, false); });
        report.kind = kind.value_or(u"unknown"_s);
        report.error = kind ? UserText() : kind.error().detail;
    }
    for (const auto &[place, pattern] : all.templatePatterns) {
        if (all.templates.empty())
            all.skip(place, userText("import.filesMissing", u"add the files %1 to the import"_s, pattern));
    }
    addExternalLabels(all);
    useRedefinedDefaults(all);
    return all;
}

} // namespace mdash
