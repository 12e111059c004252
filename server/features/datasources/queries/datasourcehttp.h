#pragma once

#include "base/percentencoding.h"
#include "features/datasources/queries/datasourcequery.h"
#include "platform/net/egress.h"

namespace mdash {

/// `name=value&…`, percent-encoded as forms and URLs need it.
class FormText
{
public:
    FormText &add(std::string_view name, std::string_view value);
    FormText &addIfSet(std::string_view name, std::string_view value) { return value.empty() ? *this : add(name, value); }
    /// Appends `a=b&c=d` that is encoded already, or was typed by hand: what no URL may have is encoded.
    FormText &addEncoded(std::string_view pairs);
    [[nodiscard]] const std::string &text() const { return m_text; }

private:
    void separate();
    std::string m_text;
};

/// A request to @p path (percent-encoded, no leading slash) below the data source's URL, with its stored credentials, own
/// headers, TLS options and time limit. Fails with InvalidInput if the source has no URL.
[[nodiscard]] Result<EgressRequest> requestTo(const DataSourceSettings &source, std::string_view path, std::string_view query = {});
[[nodiscard]] Result<EgressRequest> postTo(const DataSourceSettings &source, std::string_view path, const char *contentType,
                                           std::string body);

/// For an answer without data; @p words are those of @p product itself, if it has any.
[[nodiscard]] tl::unexpected<Error> upstreamFailure(const QString &product, int status, std::string_view words = {});

[[nodiscard]] bool hasHeader(const EgressRequest &request, std::string_view name);

struct AwsSettingNames;
/// For EgressRequest::aws. @p region replaces that of the settings.
[[nodiscard]] Result<std::shared_ptr<const AwsCredentials>> awsCredentialsOf(const DataSourceSettings &source, const AwsSettingNames &names,
                                                                             std::string_view service, std::string_view region = {});

} // namespace mdash
