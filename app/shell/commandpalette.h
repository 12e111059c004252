#pragma once

#include <QDialog>
#include <QIcon>

#include <functional>
#include <memory>
#include <optional>

class QLineEdit;
class QTreeWidget;

namespace mdash::console {

struct PaletteEntry
{
    QString title;
    QString detail = {}; // shown on the right
    QIcon icon = {};
    std::function<void()> run = {}; // empty for an informational entry
    std::function<void()> runInTab = {}; // triggered by Ctrl+Enter
    bool isPending = false; // placeholder for pending results; pressing Enter on it waits for them
};

/// Returns the entries whose titles contain the letters of @p typed in order, best match first.
[[nodiscard]] std::vector<PaletteEntry> fittingEntries(std::vector<PaletteEntry> entries, const QString &typed);

/// Whether @p title contains @p typed as a substring.
[[nodiscard]] bool fitsClosely(const QString &title, const QString &typed);

/// A search field with a result list. Enter runs the selected entry. The dialog deletes itself when it closes.
class CommandPalette final : public QDialog
{
    Q_OBJECT

public:
    using Found = std::function<void(std::vector<PaletteEntry>)>;
    /// Calls `found` immediately or later, and again after any list with a pending entry. Must not call it after `context` is destroyed.
    using Finder = std::function<void(const QString &typed, QObject *context, const Found &found)>;

    CommandPalette(const QString &promptText, const QString &hint, Finder finder, QWidget &window);

    /// Opens the palette with @p text selected.
    void prompt(const QString &text = {});

protected:
    bool eventFilter(QObject *watched, QEvent *event) override;

private:
    void find();
    void list(std::vector<PaletteEntry> entries);
    void run(bool inTab);

    Finder m_finder;
    std::vector<PaletteEntry> m_entries;
    QLineEdit *m_field;
    QTreeWidget *m_found;
    std::unique_ptr<QObject> m_search; // context object of the latest search
    std::optional<bool> m_runsWhenFound; // set if Enter was pressed before the results arrived; true opens a tab
};

} // namespace mdash::console
