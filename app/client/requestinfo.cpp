#include "client/requestinfo.h"

#include "base/json.h"
#include "base/urlcredentials.h"

#include <QRegularExpression>

using namespace Qt::Literals::StringLiterals;

namespace mdash::console {

QString endpointOf(const QByteArray &method, const QString &path)
{
    static const QRegularExpression code(u"(/(?:invites?|snapshots(?:-delete)?|public/dashboards))/[^/]+"_s);
    return QString::fromLatin1(method) + u' ' + path.section(u'?', 0, 0).replace(code, u"\\1/…"_s);
}

QString withoutSecrets(QString text)
{
    static const QRegularExpression secret(uR"((?<=://)[^/\s"]+(?=@)|(?<=glsa_)\w+|(?<=Bearer |Basic )[\w+/=.-]{16,})"_s,
                                           QRegularExpression::CaseInsensitiveOption);
    static const QRegularExpression parameter(uR"((?<![\w-])([\w-]++)=(?=([^&\s"]+)))"_s);
    for (auto found = parameter.match(text); found.hasMatch(); found = parameter.match(text, found.capturedEnd())) {
        if (isCredentialName(found.captured(1).toStdString()))
            text.replace(found.capturedStart(2), found.capturedLength(2), u"…"_s);
    }
    return text.replace(secret, u"…"_s);
}

Error withRequest(Error error, const RequestInfo &request)
{
    std::string note;
    JsonWriter json(note);
    json.beginObject().member("at", request.at).member("node", request.node).member("endpoint", request.endpoint);
    json.member("status", request.status).member("id", request.id).endObject();
    error.extra = "\"request\":" + note;
    return error;
}

std::optional<RequestInfo> requestOf(const Error &error)
{
    const auto document = JsonDocument::parse('{' + error.extra + '}');
    const JsonValue note = document ? document->root()["request"] : JsonValue();
    if (!note.exists())
        return std::nullopt;
    return RequestInfo{note["at"].integer(), note["node"].text(), note["endpoint"].text(), static_cast<int>(note["status"].integer()),
                       note["id"].text()};
}

} // namespace mdash::console
