#pragma once

#include "shell/mainwindow.h"

namespace mdash::console {

/// Saves the window as a picture as soon as the page in it has its data, for reports and documentation, and calls @p done once: with
/// an error if there is no connection, no data or no file within 20 s.
class Picture final : public QObject
{
    Q_OBJECT

public:
    Picture(MainWindow &window, ClusterClient &client, Page &page, QString file, std::function<void(const Result<void> &)> done);

private:
    void look();
    void end(const Result<void> &result);
    void save();

    MainWindow &m_window;
    ClusterClient &m_client;
    Page &m_page;
    QString m_file;
    std::function<void(const Result<void> &)> m_done;
    bool m_isOver = false;
};

} // namespace mdash::console
