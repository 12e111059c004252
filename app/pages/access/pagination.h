#pragma once

#include "client/clusterclient.h"

namespace mdash::console {

/// Fetches all pages of the list at @p path. An entry can appear twice if the list changes between requests.
template<class Response, class Entry>
void fetchAllPages(ClusterClient &client, QObject *context, const QString &path, std::vector<Entry> Response::*entries,
                   std::type_identity_t<std::function<void(Result<std::vector<Entry>>)>> done,
                   std::shared_ptr<std::vector<Entry>> read = {})
{
    constexpr std::size_t perPage = 1'000;
    if (!read)
        read = std::make_shared<std::vector<Entry>>();
    const QString page = path + QStringLiteral("?perpage=%1&page=%2").arg(perPage).arg(read->size() / perPage + 1);
    client.fetch<Response>({.path = page}, context, [&client, context, path, entries, done, read](const Result<Response> &response) {
        if (!response)
            return done(tl::unexpected(response.error()));
        const std::vector<Entry> &more = (*response).*entries;
        read->insert(read->end(), more.begin(), more.end());
        if (more.size() != perPage || std::cmp_greater_equal(read->size(), response->totalCount))
            return done(std::move(*read));
        fetchAllPages(client, context, path, entries, done, read);
    });
}

} // namespace mdash::console
