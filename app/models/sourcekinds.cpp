#include "models/sourcekinds.h"

#include "client/clusterclient.h"
#include "languages/servertexts.h"

#include <QUrl>

using namespace Qt::Literals::StringLiterals;

namespace mdash::console {

void SourceKinds::fetch(ClusterClient &client, QObject *owner)
{
    if (m_isFetched)
        return;
    client.send({.path = u"/api/datasource-types"_s}, owner, [this](const Result<ApiResponse> &response) {
        const auto document = response.and_then([](const ApiResponse &good) { return JsonDocument::parse(good.body.toStdString()); });
        m_isFetched = document.has_value();
        if (document && document->root().isArray())
            m_types = readSourceTypes(document->root());
    });
}

SourceType SourceKinds::of(const QString &id) const
{
    SourceType type = sourceTypeOf(id.toStdString(), m_types);
    if (type.id.empty()) {
        type.title = id;
        type.connection = SourceConnection::Http;
    }
    return type;
}

std::vector<SourceSetting> SourceKinds::httpFieldsOf(const SourceType &type)
{
    using enum SourceSetting::Form;
    std::vector<SourceSetting> fields{{"basicAuth", Switch, "", tr("Basic authentication")},
                                      {"basicAuthUser", Text, "", tr("Basic auth user")},
                                      {"basicAuthPassword", Text, "secureJsonData", tr("Basic auth password")},
                                      {"httpHeaderName1", Text, "jsonData", tr("Header name"), u"Authorization"_s},
                                      {"httpHeaderValue1", Text, "secureJsonData", tr("Header value")},
                                      {"oauthPassThru", Switch, "jsonData", tr("Forward the user's OAuth identity")},
                                      {"tlsSkipVerify", Switch, "jsonData", tr("Skip TLS verification")}};
    if (!type.sigV4Service.empty())
        fields.insert(fields.end(), {{"sigV4Auth", Switch, "jsonData", tr("AWS SigV4 authentication")},
                                     {"sigV4Region", Text, "jsonData", tr("AWS region"), u"us-east-1"_s},
                                     {"sigV4AuthType", Choice, "jsonData", tr("AWS credentials"), {}, {u"keys"_s, u"default"_s}},
                                     {"sigV4AssumeRoleArn", Text, "jsonData", tr("AWS role ARN")},
                                     {"sigV4AccessKey", Text, "secureJsonData", tr("AWS access key ID")},
                                     {"sigV4SecretKey", Text, "secureJsonData", tr("AWS secret access key")}});
    return fields;
}

std::vector<SourceKinds::FieldGroup> SourceKinds::fieldsOf(const SourceType &type)
{
    using enum SourceSetting::Form;
    std::vector<SourceSetting> connection, authentication, settings;
    if (type.connection != SourceConnection::None && type.connection != SourceConnection::Own)
        connection.push_back({"url", Text, "", tr("Address"), type.urlExample});
    if (type.connection == SourceConnection::Http)
        authentication = httpFieldsOf(type);
    if (type.connection == SourceConnection::Database) {
        connection.push_back({.key = "database", .container = "", .label = tr("Database"), .isDatabase = true});
        authentication = {{"user", Text, "", tr("User")}, {"password", Text, "secureJsonData", tr("Password")}};
    }
    for (const SourceSetting &setting : type.settings) {
        if (!setting.label.isEmpty())
            settings.emplace_back(setting).label = serverText(setting.label);
    }
    return {{tr("Connection"), connection}, {tr("%1 settings").arg(type.title), settings}, {tr("Authentication"), authentication}};
}

JsonTree sourceQuery(const ListedSource &source, const SourceType &type, const QString &text, const char *format)
{
    return JsonTree::object({{"refId", "A"},
                             {"datasource", JsonTree::object({{"uid", source.uid.toStdString()}, {"type", source.type.toStdString()}})},
                             {"rawQuery", true},
                             {type.queryMember, text.toStdString()},
                             {"format", format}});
}

QString dataSourcePath(const QString &uid)
{
    return u"/api/datasources/uid/"_s + QString::fromLatin1(QUrl::toPercentEncoding(uid));
}

} // namespace mdash::console
