#pragma once

#include "client/clusterclient.h"

namespace mdash::console {

/// Reads the list at @p path page by page. An entry may come twice if the list changes meanwhile.
template<class Answer, class Entry>
void askAllPages(ClusterClient &client, QObject *context, const QString &path, std::vector<Entry> Answer::*entries,
                 std::type_identity_t<std::function<void(Result<std::vector<Entry>>)>> done, std::shared_ptr<std::vector<Entry>> read = {})
{
    constexpr std::size_t perPage = 1'000;
    if (!read)
        read = std::make_shared<std::vector<Entry>>();
    const QString page = path + QStringLiteral("?perpage=%1&page=%2").arg(perPage).arg(read->size() / perPage + 1);
    client.ask<Answer>({.path = page}, context, [&client, context, path, entries, done, read](const Result<Answer> &answer) {
        if (!answer)
            return done(tl::unexpected(answer.error()));
        const std::vector<Entry> &more = (*answer).*entries;
        read->insert(read->end(), more.begin(), more.end());
        if (more.size() != perPage || std::cmp_greater_equal(read->size(), answer->totalCount))
            return done(std::move(*read));
        askAllPages(client, context, path, entries, done, read);
    });
}

} // namespace mdash::console
