#pragma once

#include "base/error.h"

#include <QKeySequence>
#include <QSettings>

#include <vector>

namespace mdash::console {

/// An application-wide user preference.
struct Preference
{
    struct Choice
    {
        QString value, title;
    };
    QString id; // look, density, font, language, zone or refresh
    QString title; // including the mnemonic
    QString defaultValue;
    std::vector<Choice> choices;
};

/// The user's preferences and keyboard shortcuts, stored in `console.ini`. An invalid stored value is replaced by the default.
class Preferences final : public QObject
{
    Q_OBJECT

public:
    explicit Preferences(QString folder);

    [[nodiscard]] static QString fileIn(const QString &folder) { return folder + QLatin1StringView("/console.ini"); }
    [[nodiscard]] const QString &folder() const { return m_folder; }
    [[nodiscard]] const std::vector<Preference> &all() const { return m_all; }
    [[nodiscard]] QString value(const QString &id) const { return m_values.value(id); }
    void choose(const QString &id, const QString &value);
    void chooseForThisRun(const QString &id, const QString &value);
    /// Selects the choice @p steps positions away, if it exists.
    void step(const QString &id, int steps);

    /// The shortcut of the WindowCommand with the id @p command.
    [[nodiscard]] QKeySequence keys(const QString &command) const { return m_keys.value(command); }
    /// An empty sequence removes the shortcut. Fails if @p keys are already in use or are needed for typing.
    [[nodiscard]] Result<void> setKeys(const QString &command, const QKeySequence &keys);
    void resetKeys();

Q_SIGNALS:
    void changed(const QString &id);
    void keysChanged();
    /// Saving failed. The choice still applies until the program exits.
    void saveFailed(const QString &message);

private:
    void readKeys();
    void write();

    QString m_folder;
    QSettings m_file;
    std::vector<Preference> m_all;
    QHash<QString, QString> m_values;
    QHash<QString, QKeySequence> m_keys;
};

} // namespace mdash::console
