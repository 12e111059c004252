#pragma once

#include "client/clusterclient.h"
#include "models/keyedmodel.h"

#include <deque>

namespace mdash::console {

/// The last 500 things that happened between a window and its cluster: each change of the connection, each order, each request that
/// failed. In memory only, and without bodies, queries or secrets.
class ClientLog final : public QObject
{
    Q_OBJECT

public:
    struct Entry
    {
        int number = 0;
        State state = State::None;
        QString text;
        RequestNote request; // of a change of the connection, only the time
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
    void add(State state, const QString &text, const RequestNote &request);

    std::deque<Entry> m_entries;
    QString m_connection; // as it was last said
};

} // namespace mdash::console
