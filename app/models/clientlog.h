#pragma once

#include "client/clusterclient.h"
#include "models/keyedmodel.h"

#include <deque>

namespace mdash::console {

/// The last 500 events between a window and its cluster: connection changes, writes and failed requests. Kept in memory only, without
/// bodies, query strings or secrets.
class ClientLog final : public QObject
{
    Q_OBJECT

public:
    struct Entry
    {
        int number = 0;
        State state = State::None;
        QString text;
        RequestInfo request; // for a connection change, only the time is set
    };

    explicit ClientLog(ClusterClient &client, QObject *parent = nullptr);

    /// Oldest first.
    [[nodiscard]] const std::deque<Entry> &entries() const { return m_entries; }
    [[nodiscard]] static std::vector<Column> columns();
    [[nodiscard]] std::vector<Row> rows() const;

Q_SIGNALS:
    void changed();

private:
    [[nodiscard]] static QString connectionText(const ConnectionState &state);
    void follow(const ConnectionState &state);
    void add(State state, const QString &text, const RequestInfo &request);

    std::deque<Entry> m_entries;
    QString m_connection; // the last logged connection state
};

} // namespace mdash::console
