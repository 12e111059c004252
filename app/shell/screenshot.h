#pragma once

#include "shell/mainwindow.h"

namespace mdash::console {

/// Saves a screenshot of the window as soon as its page has loaded, for reports and documentation. Calls @p done once, with an error if
/// connecting, loading or saving fails or takes more than 20 s.
class Screenshot final : public QObject
{
    Q_OBJECT

public:
    Screenshot(MainWindow &window, ClusterClient &client, Page &page, QString file, std::function<void(const Result<void> &)> done);

private:
    void checkReady();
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
